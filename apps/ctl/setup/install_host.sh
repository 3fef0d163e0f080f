# Installs this host's files, starts its node, and gives a new cluster its first configuration.
# In an archive, the lines above set the variables and define `unpack`, which calls `put`. The package follows `exit`.
# shellcheck shell=sh disable=SC2154,SC2317
set -eu
umask 077

say() { printf '%s: %s\n' "$name" "$1"; }
stop() { say "$1" >&2; exit 1; }
ask() { cafctl --addr "$name" "$@"; }
is_service() { [ "$folder" = /etc/caf-node ]; }

# Only built-in commands get the text of a file, so no secret shows in the list of processes.
put() { printf %s "$2" >"$work/$1"; }

within_seconds() {
  deadline=$(($(date +%s) + $1))
  until "$2" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$deadline" ] || return 1
    sleep 0.2
  done
}

answers() { ask node ls; }
has_read_log() { ask config status --cluster -o json | grep -q '"version":'; }
is_unconfigured() { ask config status --cluster -o json 2>/dev/null | grep -q '^{"version":0,'; }
is_trading() { ask pool ls -o json | grep -q '"state":"healthy"' && ask status; }

check_host() {
  if [ "$(id -u)" != 0 ] && { is_service || [ "$package_bytes" != 0 ]; }; then
    stop "this needs root: sudo sh $0"
  fi
  if [ -n "$address" ] && ! hostname -I | tr ' ' '\n' | grep -qxF "$address"; then
    stop "this host does not have the address $address. Behind NAT, make the archives with --listen-all"
  fi
  if [ -e "$folder/node.pem" ]; then
    cmp -s "$work/host/node.pem" "$folder/node.pem" ||
      stop "$folder has another node's identity. To replace that node, stop it, and move node.pem and its state away"
  elif is_service && systemctl is-active --quiet caf-node; then
    stop "a node runs here with another configuration. To replace it, stop it, and move its state away"
  fi
}

install_package() {
  tail -c "$package_bytes" "$0" >"$work/caf-node.deb"
  dpkg-deb --info "$work/caf-node.deb" >/dev/null || stop "the package in $0 is damaged: copy the archive again"
  (umask 022 && apt-get update -qq && apt-get install -qq -o APT::Sandbox::User=root "$work/caf-node.deb")
}

# A file that was there is kept as a numbered backup.
copy_into() {
  if is_service; then
    install --backup=numbered -g caf-node -m 0640 -t "$@"
  else
    mkdir -p "$1"
    install --backup=numbered -m 0600 -t "$@"
  fi
}

# The identity comes last, so a host that has it has all files, and a second run leaves them alone.
install_files() {
  mv "$work/host/node.pem" "$work"
  copy_into "$folder" "$work"/host/*
  for file in "$work"/key/*; do
    [ ! -e "$file" ] || copy_into "$key_folder" "$file"
  done
  # Strategies run as other users, and verify the gateway with it.
  if is_service; then chmod 0644 "$folder/ca.crt"; fi
  copy_into "$folder" "$work/node.pem"
}

start_node() {
  if is_service; then
    log="journalctl -u caf-node"
    systemctl enable --now caf-node || stop "the node has not started: see $log"
  else
    log=$folder/node.log
    if ! answers >/dev/null 2>&1; then
      setsid caf-node --config "$folder/node.yaml" --state "$folder/state" </dev/null >>"$log" 2>&1 &
      echo $! >"$folder/node.pid"
    fi
  fi
  within_seconds 30 answers || stop "the node does not answer: see $log"
}

# A new exchange is accepted only over a node's own socket, so this is the place for the first push.
push_first() {
  # Another host may be making the same push just now.
  ask config apply "$folder/first-push.yaml" --cluster --healthy-within 0 --why 'the first start' ||
    ! is_unconfigured || stop "the first push has failed. Mend the cause above, and run this again: $again"
  if ! within_seconds 30 is_trading; then
    ask status >&2 || true
    stop "the cluster runs, but it cannot trade yet, for the reason above"
  fi
  ask pool ls
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
mkdir "$work/host" "$work/key"
unpack
check_host
if [ ! -e "$folder/node.pem" ]; then
  [ "$package_bytes" = 0 ] || install_package
  command -v caf-node >/dev/null || stop "caf-node is not on the PATH: install it, or make the archives with --package"
  install_files
fi
start_node
rm -- "$0"
say "the node runs. This archive had secrets, and is deleted."

again="cafctl config apply $folder/first-push.yaml --cluster"
if is_service; then again="sudo $again"; fi
# A node with a single seed waits 7 s for others before it founds the log.
if ! within_seconds 15 has_read_log; then
  say "it waits for the other hosts. If all are installed, \`cafctl doctor\` here says which it cannot reach."
  [ ! -e "$folder/first-push.yaml" ] ||
    say "the last host makes the first push. Only if this was the last, link the hosts, and then run: $again"
elif [ -e "$folder/first-push.yaml" ] && is_unconfigured; then
  push_first
else
  ask node ls
fi
exit

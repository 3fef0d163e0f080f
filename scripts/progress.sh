# shellcheck shell=bash
# One line of progress for a long command. Only bash and coreutils: setup.sh uses it on a bare system.

PLAIN_LINE_SECONDS=30

# show_progress LABEL LOG PATTERN: shows the last line of LOG that matches, until standard input ends.
show_progress() {
  local began=$SECONDS shown=$SECONDS line columns
  [[ -t 1 ]] || printf '%s; the log is %s\n' "$1" "$2"
  while read -r -t 1 || [[ $? -gt 128 ]]; do
    [[ -t 1 || $((SECONDS - shown)) -ge $PLAIN_LINE_SECONDS ]] || continue
    shown=$SECONDS
    printf -v line '%s %d:%02d %s' "$1" $(((shown - began) / 60)) $(((shown - began) % 60)) \
      "$(grep -aE "$3" "$2" | tail -n 1 | tr -s ' .')"
    if [[ -t 1 ]]; then
      read -r _ columns < <(stty size <&2) || true
      printf '\r%s\e[K' "${line:0:$((columns > 0 ? columns - 1 : 79))}"
    else
      printf '%s\n' "$line"
    fi
  done
  [[ ! -t 1 ]] || printf '\r\e[K'
}

# with_progress LABEL LOG PATTERN COMMAND...: the command writes to LOG. Returns its exit code.
with_progress() {
  local -
  set -o pipefail
  : >"$2"
  # The `exit` keeps the subshell, and so the pipe, until the command has ended.
  ("${@:4}" >>"$2" 2>&1 </dev/null || exit) | show_progress "$1" "$2" "$3" >&2
}

# The same, and prints the whole log if the command fails.
with_log_on_failure() {
  with_progress "$@" && return
  cat "$2" >&2
  return 1
}

# Ninja and apt catch the signal, so bash would go on with the next step.
trap 'printf "\nInterrupted. Run the same command to go on.\n" >&2; exit 130' INT

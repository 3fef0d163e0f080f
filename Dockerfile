# docker build -t caf-node:0.4.0 .
# tests/e2e/containers.py checks this file against the programs; no container engine has run it.
FROM gcc:16-trixie AS build
COPY --from=node:26-trixie-slim /usr/local/ /usr/local/
RUN curl -fsSL "https://cmake.org/files/v4.4/cmake-4.4.4-linux-$(uname -m).tar.gz" \
  | tar -xz --strip-components=1 -C /usr/local
WORKDIR /src
COPY scripts/setup.sh scripts/progress.sh scripts/
RUN ./scripts/setup.sh
COPY . .
RUN ./scripts/package.sh

FROM debian:13-slim
COPY --from=build /usr/local/lib64/libstdc++.so.6 /usr/local/lib64/libgcc_s.so.1 /usr/local/lib/
COPY --from=build /src/build/package/caf-node_*.deb /tmp/
# The package keeps a user that exists. A fixed number lets Kubernetes see that it is not root.
# Its token for /metrics is removed, since all containers would share it.
RUN ldconfig \
 && groupadd --gid 7700 caf-node \
 && useradd --uid 7700 --gid 7700 --home-dir /var/lib/caf-node --shell /usr/sbin/nologin caf-node \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ca-certificates /tmp/caf-node_*.deb \
 && rm -rf /tmp/caf-node_*.deb /var/lib/apt/lists/* /etc/caf-node/metrics.token \
 && install -d -o caf-node -g caf-node -m 0700 /var/lib/caf-node
USER 7700:7700
# A variable, since flags replace CMD. The default folder is named after the host, which is new in each container.
ENV CAF_NODE_STATE=/var/lib/caf-node
VOLUME /var/lib/caf-node
EXPOSE 7601/tcp 7610/tcp 7700/tcp 7700/udp
ENTRYPOINT ["caf-node"]
CMD ["--config", "/etc/caf-node/node.yaml"]

# docker build -t caf-node:0.4.0 .
# tests/e2e/containers.py checks this file against the programs; no container engine has run it.
FROM debian:12-slim AS build
WORKDIR /src
COPY scripts/setup.sh scripts/progress.sh scripts/
RUN ./scripts/setup.sh
COPY . .
RUN ./scripts/package.sh

FROM debian:12-slim
COPY --from=build /src/build/package/caf-node_*.deb /tmp/
# The package keeps a user that exists. A fixed number lets Kubernetes see that it is not root.
# Its token for /metrics is removed, since all containers would share it.
RUN groupadd --gid 7700 caf-node \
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

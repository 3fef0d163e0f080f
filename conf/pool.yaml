# A pool: four connections that belong to the cluster. The same file is for every node; see docs/concepts/pools.md.
#
#   caf-node --config conf/pool.yaml --region tokyo --name tokyo-1 --cluster-identity tokyo-1.pem --seed ...
apiVersion: caf-node/v1
kind: Node

exchanges:
  - name: deribit
    venue: deribit
    url: {host: 127.0.0.1, port: 9443, tls: false}
    auth:
      client_id: {from: env, name: CAF_DERIBIT_CLIENT_ID}
      client_secret: {from: env, name: CAF_DERIBIT_CLIENT_SECRET}
    connections:
      - name: quotes
        account: main
        count: 4
        pool:
          regions: [tokyo, singapore, frankfurt]
          balance: regions            # or nodes; none: by fitness alone
          strategy: first_responder   # or distribute
          durability: quorum          # or direct, global
          after_loss: restore         # or leave, cancel
          cover: none                 # or on_loss, each_fill

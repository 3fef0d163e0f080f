# A minimal configuration: one public connection to the simulator on this machine. Every other key has its default.
apiVersion: caf-node/v1
kind: Node
exchanges:
  - name: deribit
    venue: deribit
    url: {host: 127.0.0.1, port: 9443, tls: false}
    auth: {method: none}
    connections:
      - name: alpha
        channels: [ticker.BTC-PERPETUAL.100ms]

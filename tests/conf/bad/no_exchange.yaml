apiVersion: caf-node/v1
kind: Node
exchanges: no

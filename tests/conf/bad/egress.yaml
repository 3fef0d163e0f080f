apiVersion: caf-node/v1
kind: Node
egress:
  share_percent: 0
  proxys: []
  proxies:
    - {id: a, type: sock5, host: p.test, port: 1080}
    - {id: b, host: p.test, port: 1080}
    - {id: c, type: residential, host: p.test, port: 1080}
    - {id: d, type: https, url: "http://p.test:3128"}
    - {id: e, url: "socks5://me:hunter2@p.test"}
    - {id: f, type: direct, host: p.test}
    - {id: g, url: "http://p.test", username: "a:b", ca_file: /ca.pem}
    - {id: h, type: socks5, host: "p.test:1080"}
    - {id: i, url: "socks5://p.test", group: none, source_address: eth0}
    - {id: i, url: "socks5://q.test", password: {from: env, name: PW}}
    - {id: j, url: "socks4://p.test", rol: backup}
  groups:
    - {name: both, file: list.txt, command: cat list.txt}
    - {name: neither, size: 3}
exchanges: []

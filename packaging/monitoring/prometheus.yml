# Scrapes the caf-node.service of this host, with the token that the package has made for the group prometheus.
# Run `prometheus --config.file` with this file, or copy the job and the rules' path into your own.
global: {evaluation_interval: 5s}
rule_files: [/usr/share/caf-node/monitoring/alerts.yml]
scrape_configs:
  - job_name: caf-node
    scrape_interval: 5s
    authorization: {credentials_file: /etc/caf-node/metrics.token}
    static_configs: [{targets: ["127.0.0.1:7601"]}]

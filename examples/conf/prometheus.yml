# Prometheus for the nodes in this directory: prometheus --config.file=examples/conf/prometheus.yml
# The alerts need several samples in each minute, but the default is one.
global: { scrape_interval: 5s, evaluation_interval: 5s }
rule_files: [alerts.yml]
scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["127.0.0.1:9401", "127.0.0.1:9402", "127.0.0.1:9403"]

# Receives every signal, drops health checks, samples traces and exports everything over OTLP.
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: 0.0.0.0:4317
      http:
        endpoint: 0.0.0.0:4318

processors:
  filter/health:
    error_mode: ignore
    traces:
      span:
        - attributes["url.path"] == "/healthz"
  probabilistic_sampler:
    sampling_percentage: 20
  batch: {}

exporters:
  otlp/tempo:
    endpoint: tempo.monitoring:4317
    tls:
      insecure: true
  otlphttp/loki:
    endpoint: http://loki.monitoring:3100/otlp
  debug:
    verbosity: basic

service:
  pipelines:
    traces:
      receivers: [otlp]
      processors: [filter/health, probabilistic_sampler, batch]
      exporters: [otlp/tempo]
    logs:
      receivers: [otlp]
      processors: [batch]
      exporters: [otlphttp/loki, debug]

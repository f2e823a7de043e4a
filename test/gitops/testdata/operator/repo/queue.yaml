apiVersion: queues.example.com/v1
kind: Broker
metadata: {name: orders}
spec:
  brokerImage: quay.io/acme/broker:3.8.0

apiVersion: acme.example.com/v1
kind: Register
metadata: {name: front}
spec: {image: "quay.io/acme/till:3.8.0"}

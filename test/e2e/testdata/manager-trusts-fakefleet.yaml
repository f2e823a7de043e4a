# A patch for the manager's Deployment. The manager trusts fakefleet's certificate, polls it frequently, and allows
# ExternalAttributeSyncs to fetch from private networks. The certificate is in a ConfigMap because the credentials Secret is created later.
spec:
  template:
    spec:
      containers:
      - name: manager
        env:
        - {name: CANDOR_FLEET_CA_FILE, value: /etc/candor/fleet-ca/ca.crt}
        - {name: CANDOR_DRIFT_INTERVAL, value: 5s}
        - {name: CANDOR_COLLECTOR_POLL_INTERVAL, value: 5s}
        - {name: CANDOR_EXTERNAL_SOURCE_ALLOW_CIDRS, value: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"}
        volumeMounts:
        - {name: fleet-ca, mountPath: /etc/candor/fleet-ca, readOnly: true}
      volumes:
      - name: fleet-ca
        configMap: {name: candor-fleet-ca}

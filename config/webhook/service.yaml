# Both ports use the same certificate, which is issued for this Service's name.
apiVersion: v1
kind: Service
metadata:
  name: webhook-service
  namespace: system
spec:
  ports:
  - name: webhooks
    port: 443
    protocol: TCP
    targetPort: 9443
  - name: signals # signals from other tools
    port: 9444
    protocol: TCP
    targetPort: 9444
  selector:
    control-plane: controller-manager
    app.kubernetes.io/name: candor

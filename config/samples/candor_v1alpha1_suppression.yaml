# Suppresses a Finding in this namespace until the Finding's content changes. To get the fingerprint, run:
#   kubectl get finding NAME -o jsonpath='{.status.fingerprint}'
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata:
  name: accepted
spec:
  fingerprint: 2956b2fb2ef85c218ca818283a6dd377fa53d7aa87e76c782fc46fcb62b0de49
  category: NotAffected
  reason: This code never runs here.

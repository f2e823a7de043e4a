# A stand-in for the fleet-management-operator chart, which installs the CRDs from the crds directory.
apiVersion: v2
name: fleet-management-operator
version: 0.1.0

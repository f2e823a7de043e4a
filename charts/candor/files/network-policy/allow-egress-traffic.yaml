apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-egress-traffic
  namespace: system
spec:
  podSelector:
    matchLabels:
      control-plane: controller-manager
      app.kubernetes.io/name: candor
  policyTypes: [Egress]
  egress:
  # DNS ports for CoreDNS and OpenShift DNS.
  - to:
    - namespaceSelector:
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: [kube-system, openshift-dns]
    ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
    - {port: 5353, protocol: UDP}
    - {port: 5353, protocol: TCP}
  # Port 443 is for Fleet Management, LLM services, external sources and the API server's Service. The API server itself usually listens on
  # port 6443. Selectors cannot match the API server, so all addresses are allowed except those of cloud metadata services.
  - to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except: [169.254.0.0/16, 100.100.100.200/32, 168.63.129.16/32, 192.0.0.192/32]
    - ipBlock:
        cidr: "::/0"
        except: ["fe80::/10", "fd00:ec2::/32", "fd20:ce::254/128"]
    ports:
    - {port: 443, protocol: TCP}
    - {port: 6443, protocol: TCP}
  # The agents of EKS Pod Identity and of GKE's Workload Identity. They return only the Pod's own credentials, never those of the node.
  - to:
    - ipBlock: {cidr: 169.254.170.23/32}
    - ipBlock: {cidr: "fd00:ec2::23/128"}
    ports:
    - {port: 80, protocol: TCP}
  - to:
    - ipBlock: {cidr: 169.254.169.252/32}
    ports:
    - {port: 988, protocol: TCP}

# A Prometheus that scrapes every component of the cluster, with the job names of kube-prometheus: docs/operate/monitoring.md.
apiVersion: v1
kind: Namespace
metadata: { name: monitoring }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: prometheus, namespace: monitoring }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: prometheus }
rules:
  - { apiGroups: [''], resources: [endpoints, nodes, pods, services], verbs: [list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [''], resources: [nodes/metrics], verbs: [get] }
  - { nonResourceURLs: [/metrics, /metrics/slis], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: prometheus }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus }
subjects: [{ kind: ServiceAccount, name: prometheus, namespace: monitoring }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: prometheus, namespace: monitoring }
data:
  prometheus.yml: |
    global: { scrape_interval: 15s }
    scrape_configs:
      - job_name: apiserver
        scheme: https
        authorization: &token { credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token }
        tls_config: { ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt, server_name: kubernetes }
        kubernetes_sd_configs: [{ role: endpoints, namespaces: { names: [default] } }]
        relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_label_component, __meta_kubernetes_endpoint_port_name]
            regex: apiserver;https
      - job_name: scheduler-and-controller-manager
        scheme: https
        authorization: *token
        tls_config: &unverified { insecure_skip_verify: true }
        kubernetes_sd_configs: &system [{ role: endpoints, namespaces: { names: [kube-system] } }]
        relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_label_app_kubernetes_io_name, __meta_kubernetes_endpoint_port_name]
            regex: kube-(scheduler|controller-manager);https-metrics
          - { source_labels: [__meta_kubernetes_service_label_app_kubernetes_io_name], target_label: job }
      - job_name: kube-etcd
        kubernetes_sd_configs: *system
        relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_label_app_kubernetes_io_name, __meta_kubernetes_endpoint_port_name]
            regex: kube-etcd;http-metrics
      - job_name: kube-dns
        kubernetes_sd_configs: *system
        relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_label_k8s_app, __meta_kubernetes_endpoint_port_name]
            regex: kube-dns;metrics
      - &kubelet
        job_name: kubelet
        scheme: https
        honor_labels: true
        authorization: *token
        tls_config: *unverified
        kubernetes_sd_configs: [{ role: node }]
        relabel_configs:
          - { source_labels: [__metrics_path__], target_label: metrics_path }
          - { replacement: kubelet, target_label: job }
      - { <<: *kubelet, job_name: cadvisor, metrics_path: /metrics/cadvisor, honor_timestamps: false }
      - { <<: *kubelet, job_name: probes, metrics_path: /metrics/probes }
      - job_name: kube-proxy
        kubernetes_sd_configs: [{ role: node }]
        relabel_configs:
          - { source_labels: [__address__], regex: '(.*):\d+', replacement: '$1:10249', target_label: __address__ }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: prometheus, namespace: monitoring }
spec:
  selector: { matchLabels: { app: prometheus } }
  template:
    metadata: { labels: { app: prometheus } }
    spec:
      serviceAccountName: prometheus
      containers:
        - name: prometheus
          image: quay.io/prometheus/prometheus:v2.53.3
          args: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
          readinessProbe: { httpGet: { path: /-/ready, port: 9090 }, periodSeconds: 2 }
          volumeMounts:
            - { name: config, mountPath: /etc/prometheus }
            - { name: data, mountPath: /prometheus }
      volumes:
        - { name: config, configMap: { name: prometheus } }
        - { name: data, emptyDir: {} }
---
apiVersion: v1
kind: Service
metadata: { name: prometheus, namespace: monitoring }
spec:
  selector: { app: prometheus }
  ports: [{ port: 9090 }]

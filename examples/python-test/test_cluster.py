# Tests with the official Python client (pip install kubernetes); pytest runs them too. The webhook needs openssl.
#
#   wherry with-cluster --hollow-nodes 1 -- python3 -m unittest
import base64
import json
import os
import ssl
import subprocess
import tempfile
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from kubernetes import client, config


def setUpModule():
    assert "WHERRY_CLUSTER" in os.environ, "run these tests through wherry with-cluster"
    config.load_kube_config()


def eventually(is_done):
    deadline = time.monotonic() + 180
    while not is_done():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.2)


class Labeller(BaseHTTPRequestHandler):
    """A mutating webhook."""

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        patch = [{"op": "add", "path": "/metadata/labels", "value": {"seen": "yes"}}]
        review["response"] = {
            "uid": review.pop("request")["uid"],
            "allowed": True,
            "patchType": "JSONPatch",
            "patch": base64.b64encode(json.dumps(patch).encode()).decode(),
        }
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(review).encode())


class ClusterTest(unittest.TestCase):
    def test_pods_run_and_are_collected(self):
        apps, core = client.AppsV1Api(), client.CoreV1Api()
        labels = {"app": "web"}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}
        spec = {"selector": {"matchLabels": labels}, "template": template}
        apps.create_namespaced_deployment("default", {"metadata": {"name": "web"}, "spec": spec})
        eventually(lambda: apps.read_namespaced_deployment("web", "default").status.ready_replicas == 1)

        apps.delete_namespaced_deployment("web", "default")
        eventually(lambda: not core.list_namespaced_pod("default").items)

    def test_webhook_in_this_process(self):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        with tempfile.TemporaryDirectory() as folder:
            request = "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=webhook"
            names = ["-addext", "subjectAltName=IP:127.0.0.1"]
            subprocess.run(request.split() + names, cwd=folder, check=True, capture_output=True)
            tls.load_cert_chain(Path(folder, "cert"), Path(folder, "key"))
            bundle = base64.b64encode(Path(folder, "cert").read_bytes()).decode()
        server = ThreadingHTTPServer(("127.0.0.1", 0), Labeller)
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)

        hooks = client.AdmissionregistrationV1Api()
        webhook = {
            "name": "labeller.example.com",
            "clientConfig": {"url": f"https://127.0.0.1:{server.server_port}/mutate", "caBundle": bundle},
            "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["secrets"]}],
            "sideEffects": "None",
            "admissionReviewVersions": ["v1"],
        }
        hooks.create_mutating_webhook_configuration({"metadata": {"name": "labeller"}, "webhooks": [webhook]})
        self.addCleanup(hooks.delete_mutating_webhook_configuration, "labeller")

        # A new configuration takes a moment to apply.
        core, secret = client.CoreV1Api(), {"metadata": {"generateName": "key-"}}
        eventually(lambda: core.create_namespaced_secret("default", secret).metadata.labels == {"seen": "yes"})

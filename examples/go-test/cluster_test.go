// Tests with client-go, against a cluster for each package:
//
//	go mod init example && go mod tidy
//	go test -exec 'wherry with-cluster --hollow-nodes 1 --'
package example

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	admission "k8s.io/api/admission/v1"
	registration "k8s.io/api/admissionregistration/v1"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
)

var ctx = context.Background()

func TestPodsRunAndAreCollected(t *testing.T) {
	client := connect(t)
	deployments := client.AppsV1().Deployments("default")
	labels := map[string]string{"app": "web"}
	_, err := deployments.Create(ctx, &apps.Deployment{
		ObjectMeta: meta.ObjectMeta{Name: "web"},
		Spec: apps.DeploymentSpec{
			Selector: &meta.LabelSelector{MatchLabels: labels},
			Template: core.PodTemplateSpec{
				ObjectMeta: meta.ObjectMeta{Labels: labels},
				Spec:       core.PodSpec{Containers: []core.Container{{Name: "web", Image: "nginx"}}},
			},
		},
	}, meta.CreateOptions{})
	check(t, err)
	eventually(t, func() (bool, error) {
		web, err := deployments.Get(ctx, "web", meta.GetOptions{})
		return web.Status.ReadyReplicas == 1, err
	})

	check(t, deployments.Delete(ctx, "web", meta.DeleteOptions{}))
	eventually(t, func() (bool, error) {
		pods, err := client.CoreV1().Pods("default").List(ctx, meta.ListOptions{})
		return len(pods.Items) == 0, err
	})
}

func TestNamespaceIsDeleted(t *testing.T) {
	namespaces := connect(t).CoreV1().Namespaces()
	_, err := namespaces.Create(ctx, &core.Namespace{ObjectMeta: meta.ObjectMeta{Name: "shop"}}, meta.CreateOptions{})
	check(t, err)
	check(t, namespaces.Delete(ctx, "shop", meta.DeleteOptions{}))
	eventually(t, func() (bool, error) {
		_, err := namespaces.Get(ctx, "shop", meta.GetOptions{})
		return errors.IsNotFound(err), nil
	})
}

func TestWebhookInThisProcess(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admission.AdmissionReview
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			t.Error(err)
			return
		}
		review.Response = &admission.AdmissionResponse{UID: review.Request.UID, Result: &meta.Status{Message: "no Secrets"}}
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(review); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()

	client := connect(t)
	hooks := client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	_, err := hooks.Create(ctx, &registration.ValidatingWebhookConfiguration{
		ObjectMeta: meta.ObjectMeta{Name: "no-secrets"},
		Webhooks: []registration.ValidatingWebhook{{
			Name: "no-secrets.example.com",
			ClientConfig: registration.WebhookClientConfig{
				URL:      &server.URL,
				CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			Rules: []registration.RuleWithOperations{{
				Operations: []registration.OperationType{registration.Create},
				Rule:       registration.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"secrets"}},
			}},
			SideEffects:             ptr.To(registration.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
		}},
	}, meta.CreateOptions{})
	check(t, err)
	defer func() { check(t, hooks.Delete(ctx, "no-secrets", meta.DeleteOptions{})) }()

	// A new configuration takes a moment to apply.
	eventually(t, func() (bool, error) {
		secret := &core.Secret{ObjectMeta: meta.ObjectMeta{GenerateName: "key-"}}
		_, err := client.CoreV1().Secrets("default").Create(ctx, secret, meta.CreateOptions{})
		if err != nil && strings.Contains(err.Error(), "denied the request: no Secrets") {
			return true, nil
		}
		return false, err
	})
}

func connect(t *testing.T) *kubernetes.Clientset {
	if os.Getenv("WHERRY_CLUSTER") == "" {
		t.Fatal("run these tests through wherry with-cluster")
	}
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	check(t, err)
	return kubernetes.NewForConfigOrDie(config)
}

func eventually(t *testing.T, isDone wait.ConditionFunc) {
	t.Helper()
	check(t, wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, 3*time.Minute, true, isDone.WithContext()))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

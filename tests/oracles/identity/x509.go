// Answers each line of JSON on its input with what Go's crypto/x509 and crypto/tls make of it.
package main

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"os"
	"time"
)

type question struct {
	Bundle, Cert, Key, Host, Request string
	IsClient                         bool
	NowMs                            int64
}

func verify(q question) (any, error) {
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), DNSName: q.Host, CurrentTime: time.UnixMilli(q.NowMs).UTC()}
	if q.IsClient {
		options.KeyUsages = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	}
	if !options.Roots.AppendCertsFromPEM([]byte(q.Bundle)) {
		return nil, errors.New("unable to load root certificates")
	}
	var sent []*x509.Certificate
	for block, rest := pem.Decode([]byte(q.Cert)); block != nil; block, rest = pem.Decode(rest) {
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		sent = append(sent, certificate)
	}
	for _, certificate := range sent[1:] {
		options.Intermediates.AddCert(certificate)
	}
	_, err := sent[0].Verify(options)
	return append([]string{sent[0].Subject.CommonName}, sent[0].Subject.Organization...), err
}

// The subject and the names that a signer writes for a request.
func sign(q question) (any, error) {
	block, _ := pem.Decode([]byte(q.Request))
	request, err := x509.ParseCertificateRequest(block.Bytes)
	if err == nil {
		err = request.CheckSignature()
	}
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{Subject: request.Subject, DNSNames: request.DNSNames, IPAddresses: request.IPAddresses, EmailAddresses: request.EmailAddresses, URIs: request.URIs}
	der, err := x509.CreateCertificate(zeros{}, template, template, request.PublicKey, ed25519.NewKeyFromSeed(make([]byte, 32)))
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})), err
}

type zeros struct{}

func (zeros) Read(bytes []byte) (int, error) { return len(bytes), nil }

func answer(q question) (any, error) {
	if q.Request != "" {
		return sign(q)
	}
	if q.Key != "" {
		_, err := tls.X509KeyPair([]byte(q.Cert), []byte(q.Key))
		return "a pair", err
	}
	return verify(q)
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for input.More() {
		var q question
		if err := input.Decode(&q); err != nil {
			panic(err)
		}
		if value, err := answer(q); err != nil {
			output.Encode(map[string]string{"error": err.Error()})
		} else {
			output.Encode(map[string]any{"value": value})
		}
	}
}

// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"time"

	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/app/webhookcert"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/findings/receiver"
)

const (
	flagReceiverPort        = "signal-receiver-port"
	flagReceiverCertificate = "signal-receiver-cert-path"

	// receiverConnections caps the total number of connections to the signal receiver. receiverClientConnections caps the number of
	// connections per IP address. Without the second limit, a compromised pod could use up all the connections and prevent signals about
	// that pod from being delivered.
	receiverConnections, receiverClientConnections = 512, 32
	// receiverReadTimeout is how long a client may take to send a request.
	receiverReadTimeout = 10 * time.Second
	// receiverWriteTimeout is the time limit for responding to a request. It includes the time spent reading the body and calling the API
	// server.
	receiverWriteTimeout = 25 * time.Second
	receiverIdleTimeout  = 5 * time.Second
)

// ReceiverOptions configures the signal receiver.
type ReceiverOptions struct {
	// Port is the port to listen on. Zero disables the signal receiver.
	Port int
	// CertPath is the path to a directory containing tls.crt and tls.key. If CertPath is not set, the webhook certificate is used.
	CertPath string
}

func (o *ReceiverOptions) addFlags(fs *flag.FlagSet) {
	fs.IntVar(&o.Port, flagReceiverPort, 0, "HTTPS port for the signal receiver, for example 9444. Set to 0 to disable the receiver.")
	fs.StringVar(&o.CertPath, flagReceiverCertificate, "", "Directory containing tls.crt and tls.key for the signal receiver. By default, the receiver uses the admission webhook certificate.")
}

func (o *Options) validateReceiver() error {
	port, certPath := o.Receiver.Port, o.Receiver.CertPath
	if port == 0 {
		return nil
	}
	var errs []error
	if port < 0 || port > 65535 {
		errs = append(errs, fmt.Errorf("--%s=%d: must be between 0 and 65535", flagReceiverPort, port))
	}
	if port == o.WebhookPort {
		errs = append(errs, fmt.Errorf("--%s=%d: must differ from --webhook-port", flagReceiverPort, port))
	}
	if certPath != "" {
		if info, err := os.Stat(certPath); err != nil || !info.IsDir() {
			errs = append(errs, fmt.Errorf("--%s=%s: must be a directory containing tls.crt and tls.key", flagReceiverCertificate, certPath))
		}
	} else if source, err := o.webhookCertificate(); err == nil && source.isEmpty() { // Validate reports err separately
		errs = append(errs, fmt.Errorf("--%s=%d: requires a certificate; set --%s, --webhook-cert-path or --webhook-cert-secret", flagReceiverPort, port, flagReceiverCertificate))
	}
	return errors.Join(errs...)
}

// addReceiver adds the signal receiver, unless it is disabled.
func (b *builder) addReceiver(certificate *webhookcert.Certificate) error {
	port, certPath := b.options.Receiver.Port, b.options.Receiver.CertPath
	if port == 0 {
		b.mgr.GetLogger().WithName("setup").Info("The signal receiver is disabled", "cause", "--"+flagReceiverPort+" is 0")
		return nil
	}
	log := b.mgr.GetLogger().WithName("signal-receiver")
	if certPath != "" {
		certificate = &webhookcert.Certificate{Clock: clock.RealClock{}, OnChange: func(err error) {
			if err != nil {
				log.Error(err, "Failed to read the certificate, retrying")
			} else {
				log.Info("Using the certificate", "path", certPath)
			}
		}}
		if err := b.mgr.Add(&webhookcert.Directory{Path: certPath, Certificate: certificate}); err != nil {
			return fmt.Errorf("adding the signal receiver's certificate: %w", err)
		}
	}
	b.receiver = &report.SignalReceiver{
		Client: b.mgr.GetClient(), APIReader: b.apiReader, Secrets: b.secrets,
		Cluster: b.cluster, Clock: b.deps.Clock, Metrics: b.metrics, Retention: b.options.FindingRetention,
	}
	server := newReceiverServer(port)
	metrics := receiver.NewMetrics(func() bool { return server.listening.Load() && certificate.Check(nil) == nil })
	if err := registerMetrics(b.deps.Registry, metrics.Collectors()); err != nil {
		return err
	}
	options := b.options
	options.EnableHTTP2 = false // the limits apply to connections, and an HTTP/2 connection can carry many concurrent requests
	server.configure(receiver.NewHandler(receiver.Options{
		Store: b.receiver, Clock: b.deps.Clock, Metrics: metrics, Log: log,
	}), options, certificate, log)
	if err := b.mgr.Add(server); err != nil {
		return fmt.Errorf("adding the signal receiver: %w", err)
	}
	return nil
}

func newReceiverServer(port int) *httpsServer {
	server := &httpsServer{portFlag: flagReceiverPort, port: port, maxConnections: receiverConnections, shutdownTimeout: receiverWriteTimeout}
	server.ReadTimeout, server.WriteTimeout, server.IdleTimeout = receiverReadTimeout, receiverWriteTimeout, receiverIdleTimeout
	server.ConnState = limitConnectionsPerClient(receiverClientConnections)
	return server
}

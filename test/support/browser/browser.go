// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package browser drives a headless Chromium through the Chrome DevTools Protocol on a pipe. It has only the few commands that the tests
// need, because a complete client takes minutes to compile.
package browser

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// Programs lists the names under which Chromium is installed. Chrome is first because Ubuntu's AppArmor rules allow its sandbox.
var Programs = []string{"google-chrome", "chromium", "chromium-browser"}

// Browser is a Chromium with one tab. It is not safe for concurrent use.
type Browser struct {
	// Problems lists the dialogs, uncaught exceptions and violations of a security policy so far.
	Problems []string
	// Requests lists the addresses that the pages have requested.
	Requests []string

	ctx      context.Context
	process  *exec.Cmd
	commands *os.File
	replies  *os.File
	reader   *bufio.Reader
	session  string
	lastID   int
}

type object = map[string]any

// Start runs a program with its profile in dir. The browser can reach only 127.0.0.1. It is killed when ctx is canceled.
func Start(ctx context.Context, program, dir string, flags ...string) (*Browser, error) {
	commandsOut, commands, commandsErr := os.Pipe()
	replies, repliesIn, repliesErr := os.Pipe()
	if err := errors.Join(commandsErr, repliesErr); err != nil {
		return nil, err
	}
	args := []string{
		"--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
		"--disable-sync", "--disable-extensions", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
		"--hide-scrollbars", "--remote-debugging-pipe", "--user-data-dir=" + dir,
	}
	args = append(args, flags...)
	if os.Geteuid() == 0 { // Chromium's sandbox does not work for root
		args = append(args, "--no-sandbox")
	}
	b := &Browser{ctx: ctx, process: exec.CommandContext(ctx, program, args...), commands: commands, replies: replies}
	b.reader, b.process.ExtraFiles = bufio.NewReader(replies), []*os.File{commandsOut, repliesIn}
	// With a pipe for the output, Wait also waits for the child processes, which may still write to dir.
	var output strings.Builder
	b.process.Stderr, b.process.WaitDelay = &output, time.Minute
	if err := errors.Join(b.process.Start(), commandsOut.Close(), repliesIn.Close()); err != nil {
		return nil, err
	}
	var tab struct{ TargetID, SessionID string }
	err := errors.Join(
		b.call("Target.createTarget", object{"url": "about:blank"}, &tab),
		b.call("Target.attachToTarget", object{"targetId": tab.TargetID, "flatten": true}, &tab),
	)
	b.session = tab.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log", "Network"} {
		err = errors.Join(err, b.call(domain+".enable", nil, nil))
	}
	if err != nil {
		b.Close()
		return nil, fmt.Errorf("starting %s: %w\n%s", program, err, &output)
	}
	return b, nil
}

// Close stops the browser.
func (b *Browser) Close() {
	b.session = ""
	_ = b.call("Browser.close", nil, nil)
	_, _, _ = b.commands.Close(), b.process.Wait(), b.replies.Close()
}

func (b *Browser) send(method string, params object) error {
	b.lastID++
	command := object{"id": b.lastID, "method": method}
	if params != nil {
		command["params"] = params
	}
	if b.session != "" {
		command["sessionId"] = b.session
	}
	data, err := json.Marshal(command)
	if err == nil {
		_, err = b.commands.Write(append(data, 0))
	}
	return err
}

// call sends a command and decodes its result, unless result is nil. It records the events that arrive in the meantime.
func (b *Browser) call(method string, params object, result any) error {
	if err := b.send(method, params); err != nil {
		return err
	}
	for id := b.lastID; ; {
		var message struct {
			ID             int
			Method         string
			Params, Result json.RawMessage
			Error          *struct{ Message string }
		}
		data, err := b.reader.ReadBytes(0)
		if err == nil {
			err = json.Unmarshal(data[:len(data)-1], &message)
		}
		switch {
		case err != nil:
			return fmt.Errorf("%s: %w", method, err)
		case message.ID != id:
			b.record(message.Method, message.Params)
		case message.Error != nil:
			return fmt.Errorf("%s: %s", method, message.Error.Message)
		case result == nil:
			return nil
		default:
			return json.Unmarshal(message.Result, result)
		}
	}
}

func (b *Browser) record(method string, params json.RawMessage) {
	var event struct {
		Request struct{ URL string }
		Entry   struct{ Source string }
	}
	_ = json.Unmarshal(params, &event) // other events have other fields
	switch {
	case method == "Network.requestWillBeSent" && !strings.HasPrefix(event.Request.URL, "data:"): // such as the icon of a date field
		b.Requests = append(b.Requests, event.Request.URL)
	case method == "Page.javascriptDialogOpening":
		b.Problems = append(b.Problems, string(params))
		_ = b.send("Page.handleJavaScriptDialog", object{"accept": false})
	case method == "Runtime.exceptionThrown", method == "Log.entryAdded" && event.Entry.Source == "security":
		b.Problems = append(b.Problems, string(params))
	}
}

// Open loads a page. It does not wait for data that the page loads later.
func (b *Browser) Open(address string) error {
	return b.Navigate(func() error { return b.call("Page.navigate", object{"url": address}, nil) })
}

// Navigate runs an action and waits until it has loaded another page.
func (b *Browser) Navigate(action func() error) error {
	if err := errors.Join(b.WaitFor("window.isPrevious = true"), action()); err != nil {
		return err
	}
	return b.WaitFor("!window.isPrevious")
}

// Evaluate decodes the value of a JavaScript expression into result. It waits for a promise.
func (b *Browser) Evaluate(expression string, result any) error {
	var reply struct {
		Result           struct{ Value json.RawMessage }
		ExceptionDetails json.RawMessage
	}
	params := object{"expression": expression, "returnByValue": true, "awaitPromise": true}
	if err := b.call("Runtime.evaluate", params, &reply); err != nil {
		return err
	}
	if reply.ExceptionDetails != nil {
		return fmt.Errorf("evaluating %s: %s", expression, reply.ExceptionDetails)
	}
	return json.Unmarshal(reply.Result.Value, result)
}

// WaitFor waits until the page has loaded and a JavaScript expression is true. The page may reload in the meantime.
func (b *Browser) WaitFor(condition string) error {
	var last error
	err := wait.PollUntilContextTimeout(b.ctx, 20*time.Millisecond, 5*time.Minute, true, func(context.Context) (isMet bool, _ error) {
		last = b.Evaluate(fmt.Sprintf(`document.readyState == "complete" && !!(%s)`, condition), &isMet)
		return isMet, nil
	})
	if err != nil {
		return fmt.Errorf("waiting for %s: %w", condition, errors.Join(err, last))
	}
	return nil
}

// Type enters text into the element that has the focus.
func (b *Browser) Type(text string) error {
	return b.call("Input.insertText", object{"text": text}, nil)
}

// Key is a key on the keyboard.
type Key struct {
	name, text string
	code       int
}

// Keys.
var (
	Tab   = Key{"Tab", "", 9}
	Enter = Key{"Enter", "\r", 13}
)

// Press presses and releases a key.
func (b *Browser) Press(key Key) error {
	return errors.Join(
		b.call("Input.dispatchKeyEvent", object{"type": "keyDown", "key": key.name, "text": key.text, "windowsVirtualKeyCode": key.code}, nil),
		b.call("Input.dispatchKeyEvent", object{"type": "keyUp", "key": key.name, "windowsVirtualKeyCode": key.code}, nil),
	)
}

// Emulate sets the width of the window in pixels, and the color scheme: light or dark.
func (b *Browser) Emulate(width int, scheme string) error {
	return errors.Join(
		b.call("Emulation.setDeviceMetricsOverride", object{"width": width, "height": 600, "deviceScaleFactor": 1, "mobile": false}, nil),
		b.call("Emulation.setEmulatedMedia", object{"features": []object{{"name": "prefers-color-scheme", "value": scheme}}}, nil),
	)
}

// Screenshot writes a picture of the element that matches a CSS selector to a PNG file.
func (b *Browser) Screenshot(selector, path string) error {
	var box struct{ X, Y, Width, Height float64 }
	var image struct{ Data []byte }
	if err := b.Evaluate(fmt.Sprintf("document.querySelector(%q).getBoundingClientRect().toJSON()", selector), &box); err != nil {
		return err
	}
	clip := object{"x": box.X, "y": box.Y, "width": box.Width, "height": box.Height, "scale": 1}
	if err := b.call("Page.captureScreenshot", object{"captureBeyondViewport": true, "clip": clip}, &image); err != nil {
		return err
	}
	return os.WriteFile(path, image.Data, 0o644)
}

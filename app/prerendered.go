package app

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

// responsesAttribute carries [prerenderedResponses] from the site's build to the program.
const responsesAttribute = "data-responses"

// prerenderedResponses are the engine's responses that a prerendered page shows, by [view.Request.Key]. The program starts
// with them, so the answer stays on screen while the workers start.
type prerenderedResponses map[string]prerenderedResponse

type prerenderedResponse struct {
	Request string // see [fingerprint]
	Data    string
}

// readPrerenderedResponses returns the responses of the page on screen. There are none while the site is built.
func readPrerenderedResponses() prerenderedResponses {
	responses := prerenderedResponses{}
	_ = json.Unmarshal([]byte(browser.FindAttribute(responsesAttribute)), &responses) // without them, the engine answers
	return responses
}

func (p prerenderedResponses) add(r view.Request, response view.Response) {
	if response.Data != "" {
		p[r.Key()] = prerenderedResponse{Request: fingerprint(r), Data: response.Data}
	}
}

// take returns the response to the first request for a panel, if the page was prerendered with the same input.
func (p prerenderedResponses) take(r view.Request) (view.Response, bool) {
	kept, ok := p[r.Key()]
	delete(p, r.Key())
	if !ok || kept.Request != fingerprint(r) {
		return view.Response{}, false
	}
	return view.Response{Data: kept.Data}, true
}

func (p prerenderedResponses) encode() string {
	text, _ := json.Marshal(p) // it has only strings
	return string(text)
}

// fingerprint identifies all the input of a request.
func fingerprint(r view.Request) string {
	text, _ := json.Marshal([]any{r, r.Files}) // requests are plain data
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

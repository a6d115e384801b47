// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// whileProgress returns a function that says whether to go on waiting. It gives up when no Deployment has changed for half of
// `patience`, because a busy machine is no fault. It also gives up on Deployments that never come to rest.
func (s *scene) whileProgress() func() bool {
	began, asked, before := time.Now(), time.Now(), "unknown"
	return func() bool {
		if time.Since(asked) < patience/2 {
			return true
		}
		now := ""
		if list, err := s.client.AppsV1().Deployments(namespace).List(s.t.Context(), metav1.ListOptions{}); err == nil {
			for _, each := range list.Items {
				now += each.ResourceVersion + " "
			}
		}
		changed := now != before
		asked, before = time.Now(), now
		return changed && time.Since(began) < 5*patience
	}
}

// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"cmp"
	"context"
	"path"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	"k8s.io/kubernetes/pkg/apis/autoscaling"
	_ "k8s.io/kubernetes/pkg/apis/autoscaling/install" // defaults and conversions
	registry "k8s.io/kubernetes/pkg/registry/autoscaling/horizontalpodautoscaler"

	"tightfit.dev/plugins/test/vectors/vector"
)

func decode(manifest any, options ...serializer.CodecFactoryOptionsMutator) (*autoscaling.HorizontalPodAutoscaler, error) {
	object, err := runtime.Decode(serializer.NewCodecFactory(legacyscheme.Scheme, options...).UniversalDecoder(), vector.JSON(manifest))
	hpa, _ := object.(*autoscaling.HorizontalPodAutoscaler)
	return hpa, err
}

func asV2(hpa runtime.Object) *HPA {
	return vector.Must(legacyscheme.Scheme.ConvertToVersion(hpa, autoscalingv2.SchemeGroupVersion)).(*HPA)
}

func recordValidation(row vector.Object) {
	expect := vector.Object{"valid": false}
	row["expect"] = expect
	_, err := decode(row["object"], serializer.EnableStrict)
	vector.Mark(expect, "strictError", runtime.IsStrictDecodingError(err))
	hpa, err := decode(row["object"])
	if err != nil {
		expect["decodeError"] = true
		return
	}
	if problems := admit(row, hpa); len(problems) > 0 {
		// Some come in the order of a map.
		slices.SortFunc(problems, func(a, b *field.Error) int { return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Type, b.Type)) })
		var fields []vector.Object
		for _, problem := range problems {
			fields = append(fields, vector.Object{"field": problem.Field, "type": problem.Type})
		}
		expect["errors"] = fields
		return
	}
	// Reading from storage applies the defaults of v2, also to an object that came as v1.
	stored := asV2(vector.Must(decode(asV2(hpa))))
	expect["valid"], expect["generation"], expect["storedSpec"] = true, stored.Generation, stored.Spec
	if len(stored.Annotations) > 0 {
		expect["storedAnnotations"] = stored.Annotations
	}
}

func admit(row vector.Object, hpa *autoscaling.HorizontalPodAutoscaler) field.ErrorList {
	ctx := request.WithRequestInfo(request.WithNamespace(context.Background(), Namespace), &request.RequestInfo{
		IsResourceRequest: true, Verb: row["operation"].(string), Resource: "horizontalpodautoscalers",
		APIGroup: autoscaling.GroupName, APIVersion: path.Base(vector.As[runtime.TypeMeta](row["object"]).APIVersion),
	})
	if row["operation"] == "create" {
		registry.Strategy.PrepareForCreate(ctx, hpa)
		return rest.ValidateCreate(ctx, hpa, registry.Strategy)
	}
	old := vector.Must(decode(row["oldObject"]))
	old.ResourceVersion, old.Generation = "1", 5
	hpa.ResourceVersion, hpa.Generation = old.ResourceVersion, old.Generation
	registry.Strategy.PrepareForUpdate(ctx, hpa, old)
	return rest.ValidateUpdate(ctx, hpa, old, registry.Strategy)
}

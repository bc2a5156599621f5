{{/* A line if the running frr-k8s is newer than that of the values. Tags that are no versions are not compared. */}}
{{- define "metallb.olderFrrK8s" -}}
{{- if .Values.frrk8s.enabled }}
{{- $chart := get .Subcharts "frr-k8s" }}
{{- $new := $chart.Values.frrk8s.image.tag | default $chart.Chart.AppVersion | print ":" | include "metallb.imageVersion" }}
{{- range dig "frr-k8s" "spec" "template" "spec" "containers" list (include "metallb.running" . | fromJson) }}
{{- $old := include "metallb.imageVersion" .image }}
{{- if and (eq .name "controller") $old $new (semverCompare (print "<" $old) $new) }}
- downgrade frr-k8s from {{ $old }} to {{ $new }} (frr-k8s.frrk8s.image.tag)
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "metallb.imageVersion" -}}
{{ regexFind `:v?\d+\.\d+\.\d+` . | trimAll ":v" }}
{{- end }}

{{/* A line for each field that a stored object uses, and that a CRD which this chart installs lacks. */}}
{{- define "metallb.droppedFields" -}}
{{- $installs := include "metallb.installsCrds" . | fromJson }}
{{- range $name, $ours := .Files.Get "files/fields/specs.yaml" | fromYaml }}
{{- if get $installs $ours.group }}
{{- with $crd := (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $name).spec }}
{{- range $version := $crd.versions }}
{{- $schema := dig "schema" "openAPIV3Schema" "properties" "spec" dict $version }}
{{- with $fields := and $version.storage (include "metallb.unknownFields" (list "spec" $schema $ours.fields) | fromYaml) }}
{{- $objects := (lookup (print $crd.group "/" $version.name) $crd.names.kind "" "").items }}
{{- range $path, $default := $fields }}
{{- $users := list }}
{{- range $objects }}
{{- if include "metallb.usesField" (list . (splitList "." $path) $default) }}
{{- $users = append $users (print .metadata.namespace "/" .metadata.name) }}
{{- end }}
{{- end }}
{{- with $users }}
- drop {{ $path }} of {{ $crd.names.kind }} {{ first . }}{{ with rest . }} and {{ len . }} more{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The fields of a schema that are not known, each with its default, as YAML: (list "spec" $schema $knownPaths) */}}
{{- define "metallb.unknownFields" -}}
{{- $schema := index . 1 }}
{{- range $name, $field := ($schema.items | default $schema).properties }}
{{- $path := print (first $) "." $name }}
{{- if has $path (last $) }}
{{- include "metallb.unknownFields" (list $path $field (last $)) }}
{{- else }}
{{ $path }}: {{ toJson $field.default | quote }}
{{- end }}
{{- end }}
{{- end }}

{{/*
Not empty if a value has this field: (list $value $keys $defaultAsJson). The default does not count, because the API server adds
it to every object. Nor do empty values, which Go clients write for fields that nobody has set.
*/}}
{{- define "metallb.usesField" -}}
{{- $value := first . }}
{{- $keys := index . 1 }}
{{- if not $keys }}
{{- if not (has (toJson $value) (list (last .) "{}" "[]" `""`)) }}true{{ end }}
{{- else if kindIs "slice" $value }}
{{- range $value }}{{ include "metallb.usesField" (list . $keys (last $)) }}{{ end }}
{{- else if hasKey $value (first $keys) }}
{{- include "metallb.usesField" (list (get $value (first $keys)) (rest $keys) (last .)) }}
{{- end }}
{{- end }}

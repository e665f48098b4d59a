# Create the Secret once, and then apply these files:
#   kubectl create secret generic kv --from-literal=secret="$(./quorate secret)" --from-literal=password="$(./quorate secret)"
#   kubectl apply -k examples/kubernetes
resources: [kv.yaml]
configMapGenerator:
  - name: kv
    files: [node.conf]

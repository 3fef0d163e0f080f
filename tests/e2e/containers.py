"""Holds the Dockerfile and deploy/kubernetes.yaml against the programs. No container engine is involved.

Usage: containers.py FOLDER_OF_THE_PROGRAMS
"""
import http.client
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import yaml

from real_cluster import ROOT, free_ports
from real_processes import wait_for

BIN = pathlib.Path(sys.argv.pop(1)).resolve()
MANIFEST = (ROOT / "deploy/kubernetes.yaml").read_text()
OBJECTS = {each["kind"]: each for each in yaml.safe_load_all(MANIFEST)}
SET = OBJECTS["StatefulSet"]["spec"]
POD = SET["template"]["spec"]
(CONTAINER,) = POD["containers"]
PODS = [f"{OBJECTS['StatefulSet']['metadata']['name']}-{number}" for number in range(SET["replicas"])]
MOUNTS = {each["mountPath"]: each["name"] for each in CONTAINER["volumeMounts"]}
VOLUMES = {each["name"]: each for each in POD["volumes"]}
DOCKERFILE = (ROOT / "Dockerfile").read_text().replace("\\\n", "")
IMAGE = dict(re.findall(r"^([A-Z]+) (.*)", DOCKERFILE, re.M))  # the last of each


def variables_of(pod):
    """As the kubelet expands them."""
    fields, found = {"metadata.name": pod, "status.podIP": "127.0.0.1"}, {}
    for each in CONTAINER["env"]:
        found[each["name"]] = (fields[each["valueFrom"]["fieldRef"]["fieldPath"]] if "valueFrom" in each
                               else re.sub(r"\$\((\w+)\)", lambda name: found[name[1]], each["value"]))
    return found


def ports_of(entries, key):
    return {(each[key], each.get("protocol", "TCP").lower()) for each in entries}


def listeners_of(config):
    streams = {(config[part]["port"], "tcp") for part in ("control", "gateway", "cluster")}
    return streams | {(config["cluster"]["port"], "udp")}


class Containers(unittest.TestCase):
    def setUp(self):
        own = tempfile.TemporaryDirectory(prefix="containers-")
        self.addCleanup(own.cleanup)
        self.folder = pathlib.Path(own.name)
        self.run_here("bash", "-ec", re.search(r"cafctl cluster init(?:.*\\\n)*.*", MANIFEST)[0].replace("\n#", "\n"))

    def run_here(self, *words, variables=None):
        done = subprocess.run(words, cwd=self.folder, text=True, capture_output=True,
                              env={"PATH": f"{BIN}:{os.environ['PATH']}", **(variables or {})})
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("CAF_NODE_", done.stderr)  # the warning about a variable that nothing reads
        return done.stdout

    def source_of(self, path):
        """The file that a Secret's volume shows at that path."""
        folder, name = os.path.split(path)
        secret = VOLUMES[MOUNTS[folder]]["secret"]
        self.assertEqual(secret["defaultMode"], 0o440)
        return self.folder / "desk/hosts" / secret["secretName"] / name

    def config_of(self, pod):
        variables = variables_of(pod)
        variables["CAF_NODE_CONFIG"] = str(self.source_of(variables["CAF_NODE_CONFIG"]))
        self.run_here(*CONTAINER["command"], "--check-config", variables=variables)
        return yaml.safe_load(self.run_here(*CONTAINER["command"], "--print-config", variables=variables))

    def test_each_pod_has_its_files_ports_and_peers(self):
        service = OBJECTS["Service"]
        domain = f"{service['metadata']['name']}.{service['metadata']['namespace']}.svc"
        for pod in PODS:
            config, variables = self.config_of(pod), variables_of(pod)
            self.assertEqual(config["node"]["name"], pod)
            self.assertEqual(config["cluster"]["advertise"], f"{pod}.{domain}:7700")
            self.assertEqual(re.findall(r"[\w.-]+(?=:7700)", str(config["cluster"]["seeds"])),
                             [f"{each}.{domain}" for each in PODS])
            files = set(re.findall(r"/etc/[\w/.-]+", json.dumps(config)))
            self.assertEqual([self.source_of(path).is_file() for path in files], [True] * 6)
            self.assertEqual(ports_of(service["spec"]["ports"], "port"), listeners_of(config))
            self.assertEqual(ports_of(CONTAINER["ports"], "containerPort"),
                             listeners_of(config) | {(config["control"]["health"]["port"], "tcp")})
            self.assertEqual(config["control"]["socket"], variables["CAF_ADDR"])
            self.assertIn("emptyDir", VOLUMES[MOUNTS[os.path.dirname(variables["CAF_ADDR"])]])
            self.assertEqual(MOUNTS[variables["CAF_NODE_STATE"]], SET["volumeClaimTemplates"][0]["metadata"]["name"])
            self.assertGreater(POD["terminationGracePeriodSeconds"], int(config["drain_timeout"].removesuffix("s")))

    def test_pods_find_each_other_before_they_are_ready(self):
        service = OBJECTS["Service"]
        self.assertEqual((SET["podManagementPolicy"], SET["serviceName"]), ("Parallel", service["metadata"]["name"]))
        self.assertEqual((service["spec"]["clusterIP"], service["spec"]["publishNotReadyAddresses"]), ("None", True))
        for selector in (service["spec"]["selector"], SET["selector"]["matchLabels"],
                         OBJECTS["PodDisruptionBudget"]["spec"]["selector"]["matchLabels"]):
            self.assertEqual(selector, SET["template"]["metadata"]["labels"])

    def test_probes_are_answered_without_tls_or_a_token(self):
        variables = variables_of(PODS[0])
        numbers = {each["name"]: str(each["containerPort"]) for each in CONTAINER["ports"]}
        probes = [CONTAINER[f"{kind}Probe"]["httpGet"] for kind in ("startup", "liveness", "readiness")]
        self.assertEqual({numbers[each["port"]] for each in probes}, {variables["CAF_NODE_CONTROL_HEALTH_PORT"]})
        (port,) = free_ports(1)
        variables.update(CAF_NODE_CONFIG=str(ROOT / "packaging/node.yaml"), CAF_NODE_STATE=str(self.folder / "state"),
                         CAF_NODE_CONTROL_SOCKET="off", CAF_NODE_CONTROL_PORT="0",
                         CAF_NODE_CONTROL_HEALTH_PORT=str(port))
        node = subprocess.Popen([BIN / "caf-node"], env=variables, stderr=subprocess.DEVNULL)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)

        def answers(path):
            connection = http.client.HTTPConnection(variables["POD_IP"], port, timeout=5)
            try:
                connection.request("GET", path)
                return connection.getresponse().status == 200
            except ConnectionError:
                return False
            finally:
                connection.close()
        for probe in probes:
            wait_for(f"{probe['path']} answers", lambda: answers(probe["path"]))

    def test_commands_of_the_manifest_exist(self):
        usage = self.run_here("cafctl", "config", "apply", "--help")
        self.assertIn(re.search(r"cafctl config apply - (--\w+)", MANIFEST)[1], usage)

    def test_image_runs_the_package_as_the_pods_user(self):
        self.assertEqual(CONTAINER["image"], self.run_here("caf-node", "--version").strip().replace(" ", ":"))
        user, group = POD["securityContext"]["runAsUser"], POD["securityContext"]["fsGroup"]
        self.assertEqual(IMAGE["USER"], f"{user}:{group}")
        self.assertIn(f"--uid {user} --gid {group}", IMAGE["RUN"])
        self.assertNotEqual(user, 0)
        for script in re.findall(r"^RUN \./(\S+)", DOCKERFILE, re.M):
            self.assertTrue(os.access(ROOT / script, os.X_OK), script)
        self.assertIn("output=$project/" + re.search(r"/src/(\S+)/caf-node_", IMAGE["COPY"])[1],
                      (ROOT / "scripts/package.sh").read_text())
        command = json.loads(IMAGE["ENTRYPOINT"]) + json.loads(IMAGE["CMD"])
        self.assertEqual(IMAGE["ENV"], f"CAF_NODE_STATE={IMAGE['VOLUME']}")
        self.assertIn(IMAGE["VOLUME"], MOUNTS)
        self.run_here(*(word.replace("/etc/caf-node", str(ROOT / "packaging")) for word in command), "--check-config")
        self.assertEqual(set(IMAGE["EXPOSE"].split()),
                         {f"{port}/{kind}" for port, kind in listeners_of(self.config_of(PODS[0]))})


if __name__ == "__main__":
    unittest.main()

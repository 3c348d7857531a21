"""Passes the workflows and samples to their validators. The script validate installs those and starts this."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

import kubernetes_validate.utils as kubernetes
import yaml

KUBERNETES_VERSION = "1.37"
ALERTS = "examples/monitoring/alerts.yaml"
# The variables that the Compose sample tells its user to set.
COMPOSE_VARIABLES = {"NODE_IMAGE": "node", "RPC_PASSWORD": "secret", "BACKUP_DIR": "/backup", "BACKUP_KEY": "key"}


def run(*command, **options):
    """Yields the command's output if it fails."""
    process = subprocess.run(command, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **options)
    if process.returncode != 0:
        yield process.stdout


def check_workflow(text):
    yield from run("actionlint", "-", input=text)


def check_prometheus(text):
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(ALERTS, folder)
        Path(folder, "sample.yaml").write_text(text)
        kind = "rules" if re.search(r"^ +rules:", text, re.M) else "config"
        yield from run("promtool", "check", kind, "--lint-fatal", "sample.yaml", cwd=folder)


def check_compose(text):
    yield from run("docker-compose", "-p", "sample", "-f", "-", "config", "-q", input=text, env=os.environ | COMPOSE_VARIABLES)
    for config in yaml.safe_load(text).get("configs", {}).values():
        content = config.get("content", "")
        if check_for(content) is check_prometheus:
            yield from check_prometheus(content)


class UniqueKeyLoader(yaml.SafeLoader):
    """Rejects a repeated key. PyYAML would keep only its last value, so the schema would never see the others."""

    def compose_mapping_node(self, anchor):
        mapping = super().compose_mapping_node(anchor)
        seen = []
        for key, _ in mapping.value:
            if key.value in seen:
                raise yaml.MarkedYAMLError(problem=f"The key {key.value} is repeated", problem_mark=key.start_mark)
            seen.append(key.value)
        return mapping


def check_kubernetes(text):
    # The package's own command only warns about an unknown kind or API version.
    for resource in filter(None, yaml.load_all(text, UniqueKeyLoader)):
        try:
            kubernetes.validate(resource, KUBERNETES_VERSION, strict=True)
        except kubernetes.ValidationError as error:
            yield f"{resource['kind']}, {'.'.join(map(str, error.path))}: {error.message}"
        except kubernetes.SchemaNotFoundError as error:
            yield error.message
        except KeyError as key:
            yield f"A resource has no {key}"


# The first match counts. Several keys identify each format, so that one misspelt key does not hide a sample.
CHECKS = {
    check_workflow: r"^(jobs| +runs-on):",
    check_kubernetes: r"^(apiVersion|kind):",
    check_compose: r"^(services| +image):",
    check_prometheus: r"^(scrape_configs|rule_files|groups|[ -]+(job_name|expr)):",
}


def check_for(text):
    return next((check for check, keys in CHECKS.items() if re.search(keys, text, re.M)), None)


def samples():
    """Yields the place and text of each YAML file, and of each YAML block in Markdown."""
    for folder, children, names in Path().walk():
        children[:] = sorted(set(children) - {".git", "target"})
        for path in sorted(folder / name for name in names):
            if path.suffix in (".yaml", ".yml"):
                yield path, path.read_text()
            elif path.suffix == ".md":
                page = path.read_text()
                for block in re.finditer(r"^ *```ya?ml.*\n((?s:.*?))^ *```", page, re.M):
                    line = page.count("\n", 0, block.start()) + 1
                    yield f"{path}:{line}", textwrap.dedent(block[1])


def main():
    unused = set(CHECKS)
    failed = False
    for place, text in samples():
        if check := check_for(text):
            unused.discard(check)
            try:
                problems = list(check(text))
            except yaml.YAMLError as error:
                problems = [error]
            print(f"{'INVALID' if problems else 'valid'}: {place}", *problems, sep="\n")
            failed |= bool(problems)
    for check in unused:
        print(f"{check.__name__} found no sample. Correct its keys in .ci/validate.py.")
    return 1 if failed or unused else 0


if __name__ == "__main__":
    sys.exit(main())

"""Makes repository links work on the site.

The pages are written for GitHub, where they link to files outside docs/. The files in ROOT_PAGES
become site pages so that mkdocs checks their links too. Links to other files point to GitHub.
All addresses are those of the repository that publishes the site.
"""

import posixpath
import re
import subprocess
from pathlib import Path

from mkdocs.structure.files import File

ROOT = Path(__file__).parents[2]
ROOT_PAGES = {
    "README.md": "project/readme.md",
    "CHANGELOG.md": "project/changelog.md",
    "CONTRIBUTING.md": "project/contributing.md",
    "test/README.md": "project/tests.md",
    "hack/README.md": "project/tools.md",
    "SECURITY.md": "project/security-policy.md",
}
SOURCES = {page: source for source, page in ROOT_PAGES.items()}
LINK = re.compile(r"(?<=\]\()(?![a-z]+:|#)([^)\s#]+)")


def relocate(text):
    return subprocess.run([ROOT / "hack/relocate.sh"], input=text, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout


def on_config(config):
    config.site_url = relocate(config.site_url).strip()
    config.repo_url = relocate(config.repo_url).strip()
    return config


def on_files(files, config):
    for source, page in ROOT_PAGES.items():
        files.append(File.generated(config, page, abs_src_path=str(ROOT / source)))
    return files


def on_page_markdown(markdown, page, config, files):
    uri = page.file.src_uri
    source = SOURCES.get(uri, "docs/" + uri)
    if source == "README.md":  # duplicates the home page
        page.meta["search"] = {"exclude": True}

    def rewrite(link):
        target = posixpath.normpath(posixpath.join(posixpath.dirname(source), link[1]))
        if target in ROOT_PAGES:
            target = "docs/" + ROOT_PAGES[target]
        elif not target.startswith("docs/") and (ROOT / target).exists():
            return f"{config.repo_url}blob/main/{target}"
        return posixpath.relpath(target, posixpath.dirname("docs/" + uri))

    return LINK.sub(rewrite, relocate(markdown))

"""Lets MkDocs build the repository's Markdown files where they are, with their relative links."""

import posixpath
import re
from itertools import cycle
from pathlib import Path

from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parent.parent
PAGES = ["*.md", "docs/*.md", "deploy/README.md", "deploy/helm/*/README.md", "examples/README.md"]
INDEX = "docs/README.md"
IMAGES = "docs/images/*"
NOT_SEARCHED = "---\nsearch:\n  exclude: true\n---\n"
LINK = re.compile(r"\]\((?![a-z]+:|#)([^)#]+)")


def on_config(config):
    """The navigation comes from the index's tables, so that the two cannot differ."""
    config.nav = [{"Overview": "README.md"}, {"All pages": INDEX}]
    for section, cell in re.findall(r"(?m)^\| (\w[^|]*) \| (\[.*) \|$", read(INDEX)):
        links = re.findall(r"\[([^]]+)]\(([^)]+)\)", cell)
        config.nav.append({section: [{title: resolve(INDEX, path)} for title, path in links]})


def on_files(files, config):
    pages = [path for pattern in PAGES for path in find(pattern)]
    for path in pages + find(IMAGES):
        files.append(File(path, str(ROOT), config.site_dir, config.use_directory_urls))
    targets = {resolve(page, link) for page in pages for link in LINK.findall(read(page))}
    for path in sorted(targets):
        # A target that does not exist gets no page, so MkDocs reports the link.
        if not files.get_file_from_path(path) and (ROOT / path).exists():
            files.append(unlisted(config, source_page(path), show(path)))


def on_page_markdown(markdown, page, config, files):
    here = page.file.src_uri

    def redirect(link):
        target = source_page(resolve(here, link[1]))
        if not files.get_file_from_path(target):
            return link[0]
        return "](" + posixpath.relpath(target, posixpath.dirname(here) or ".")

    def unescape(row):
        """GitHub needs a backslash before a bar in a table's code; MkDocs would print it."""
        return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row[0])

    return indent_lists(re.sub(r"(?m)^\|.*", unescape, LINK.sub(redirect, markdown)))


def on_page_content(html, page, config, files):
    """Gives each cell of a wide table its column's heading, which a phone shows above it."""

    def label(table):
        headings = [re.sub('<.*?>|"', "", th) for th in re.findall(r"<th\b.*?>(.*?)</th>", table[0])]
        if len(headings) < 3:
            return table[0]
        labels = cycle(headings)
        cells = re.sub(r"<td\b", lambda td: f'<td data-label="{next(labels)}"', table[0])
        return cells.replace("<table", "<table data-wide")

    return re.sub(r"(?s)<table>.*?</table>", label, html)


def indent_lists(markdown):
    """On GitHub, a list item's blocks align with its text. MkDocs needs four spaces."""
    lines, extra, in_code = [], "", False
    for line in markdown.split("\n"):
        in_code ^= line.startswith("```")
        if line.startswith(" "):
            line = extra + line
        elif line:
            marker = not in_code and re.match(r"- |\d\. ", line)
            extra = " " * (4 - marker.end()) if marker else ""
        lines.append(line)
    return "\n".join(lines)


def unlisted(config, path, content):
    return File.generated(config, path, content=content, inclusion=InclusionLevel.NOT_IN_NAV)


def source_page(path):
    """MkDocs skips names that begin with a dot."""
    return "source/" + path.lstrip(".") + ".md"


def show(path):
    """A page for a file that is no page itself, such as a sample, or for a directory."""
    target = ROOT / path
    if target.is_dir():
        names = (file.relative_to(target) for file in target.rglob("*") if file.is_file())
        text = "\n".join(sorted(str(name) for name in names if "target" not in name.parts))
        body = f"This directory of the repository has these files:\n\n```\n{text}\n```"
    else:
        body = f"````{target.suffix[1:]}\n{read(path)}\n````"
    return f"{NOT_SEARCHED}# {path}\n\n{body}\n"


def resolve(page, link):
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))


def find(pattern):
    return sorted(file.relative_to(ROOT).as_posix() for file in ROOT.glob(pattern))


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")

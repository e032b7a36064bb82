#!/usr/bin/env python3
"""addresses.py CHECKOUT: adds the pages of that release's manual, with the anchors of their headings, to addresses.txt."""
import re
import sys
from pathlib import Path

PAGES = ["README.md", "CHANGELOG.md", ".github/*.md", "docker/README.md", "rules/README.md", "docs/**/*.md"]


def anchors(page: Path) -> set[str]:
    """The anchors that GitHub gives to the headings."""
    prose = re.sub(r"(?ms)^```.*?^```$", "", page.read_text("utf-8"))
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"(?m)^#+ (.*)$", prose)}


checkout = Path(sys.argv[1])
addresses = Path(__file__).with_name("addresses.txt")
known = {path: set(names) for path, *names in map(str.split, addresses.read_text("utf-8").splitlines())}
for pattern in PAGES:
    for page in checkout.glob(pattern):
        known.setdefault(page.relative_to(checkout).as_posix(), set()).update(anchors(page))
addresses.write_text("".join(" ".join([path, *sorted(known[path])]) + "\n" for path in sorted(known)), "utf-8")

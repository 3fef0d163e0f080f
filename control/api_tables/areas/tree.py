"""tree."""
from ..model import Area

AREA = Area("tree")

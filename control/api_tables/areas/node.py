"""node."""
from ..model import Area

AREA = Area("node")

"""cluster."""
from ..model import Area

AREA = Area("cluster")

"""egress."""
from ..model import Area

AREA = Area("egress")

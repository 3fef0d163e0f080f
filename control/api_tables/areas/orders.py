"""orders."""
from ..model import Area

AREA = Area("orders")

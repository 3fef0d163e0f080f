"""backup."""
from ..model import Area

AREA = Area("backup")

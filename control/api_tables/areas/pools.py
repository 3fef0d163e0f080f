"""pools."""
from ..model import Area

AREA = Area("pools")

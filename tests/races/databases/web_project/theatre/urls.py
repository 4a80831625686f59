import os

from django.http import HttpResponse
from django.urls import path

from .models import Show
from .views import book


async def book_async(request):
    show = await Show.objects.aget()
    shows = Show.objects.filter(free=show.free) if os.environ["FIXED"] else Show.objects
    is_booked = show.free and await shows.aupdate(free=show.free - 1)
    return HttpResponse(status=200 if is_booked else 409)


def fail(request):
    Show.objects.count()
    raise BlockingIOError


urlpatterns = [
    path("fail", fail),
    path("shows/<int:id>/book", book),
    path("async/book", book_async),
]

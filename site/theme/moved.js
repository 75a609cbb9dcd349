// Follows the link that repository.py leaves in the place of a section or page that has moved.
{
  const section = document.getElementById(location.hash.slice(1));
  const link = section?.matches(".moved") ? section.querySelector("a") : document.querySelector(".moved-page a");
  if (link) location.replace(link.href);
}
